import{b as a,c as b,d as c}from"./chunk-3U7NKBFA.js";import"./chunk-BE23VP62.js";import"./chunk-L5WODPR3.js";export{c as GiftList,b as QuestionHistory,a as editView};
