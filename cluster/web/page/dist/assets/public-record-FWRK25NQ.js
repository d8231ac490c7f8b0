import{b as a,c as b,d as c}from"./chunk-U7IF7L73.js";import"./chunk-RMJZZPJO.js";import"./chunk-TFBKVSUY.js";export{c as GiftList,b as QuestionHistory,a as editView};
