import{b as a,c as b,d as c}from"./chunk-JRWHO2KS.js";import"./chunk-TM5DYUKZ.js";import"./chunk-LAGSOJ2G.js";export{c as GiftList,b as QuestionHistory,a as editView};
