import{b as a,c as b,d as c}from"./chunk-SXQR5I63.js";import"./chunk-5TSUAID4.js";import"./chunk-ZPCDXLJK.js";export{c as GiftList,b as QuestionHistory,a as editView};
