import{d as a,e as b}from"./chunk-BNJGUBYE.js";import"./chunk-CGMUSXY2.js";import"./chunk-DT2EU6QP.js";import"./chunk-35HFKBLV.js";export{a as answer,b as answerWithSecret};
