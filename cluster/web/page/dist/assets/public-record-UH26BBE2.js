import{a,b,c}from"./chunk-URQBARUQ.js";import"./chunk-22SLFHD3.js";import"./chunk-AXAU6REO.js";import"./chunk-VUF6RYCN.js";export{c as GiftList,b as QuestionHistory,a as editView};
