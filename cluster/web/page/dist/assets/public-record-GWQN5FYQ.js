import{b as a,c as b,d as c}from"./chunk-W4TWZZP7.js";import"./chunk-IGIMD7AB.js";import"./chunk-L5WODPR3.js";export{c as GiftList,b as QuestionHistory,a as editView};
