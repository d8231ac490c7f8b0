import{b as a,c as b,d as c}from"./chunk-ZERZGFKW.js";import"./chunk-SFGS3SHI.js";import"./chunk-L5WODPR3.js";export{c as GiftList,b as QuestionHistory,a as editView};
