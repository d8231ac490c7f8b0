import{b as a,c as b,d as c}from"./chunk-IGLOAOUX.js";import"./chunk-WFPPBGHF.js";import"./chunk-HA3DFV7W.js";export{c as GiftList,b as QuestionHistory,a as editView};
