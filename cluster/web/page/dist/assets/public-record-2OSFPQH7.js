import{a,b,c}from"./chunk-VWDH2WDH.js";import"./chunk-OKF7VNXY.js";import"./chunk-SWLZOS3K.js";import"./chunk-6B5VW6FX.js";export{c as GiftList,b as QuestionHistory,a as editView};
