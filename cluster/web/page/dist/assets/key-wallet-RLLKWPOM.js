import{d as a,e as b}from"./chunk-SBEI6Y2W.js";import"./chunk-6QI4RJLL.js";import"./chunk-AXAU6REO.js";import"./chunk-VUF6RYCN.js";export{a as answer,b as answerWithSecret};
