import{a,b,c}from"./chunk-K44PDSUH.js";import"./chunk-UJIFCOZA.js";import"./chunk-NUP6ZRTA.js";import"./chunk-6B5VW6FX.js";export{c as GiftList,b as QuestionHistory,a as editView};
