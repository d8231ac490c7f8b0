import{b as a,c as b,d as c}from"./chunk-Q6WX72NW.js";import"./chunk-FYVAVWCG.js";import"./chunk-L5WODPR3.js";export{c as GiftList,b as QuestionHistory,a as editView};
