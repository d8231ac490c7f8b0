import{b as a,c as b,d as c}from"./chunk-IHLHF4QH.js";import"./chunk-YF72VYU4.js";import"./chunk-7TXQGNMD.js";export{c as GiftList,b as QuestionHistory,a as editView};
