import{b as a,c as b,d as c}from"./chunk-C6UQRD4D.js";import"./chunk-DC3LDQAS.js";import"./chunk-LAGSOJ2G.js";export{c as GiftList,b as QuestionHistory,a as editView};
