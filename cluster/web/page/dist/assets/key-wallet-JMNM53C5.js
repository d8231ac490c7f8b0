import{d as a,e as b}from"./chunk-JM23DE3N.js";import"./chunk-6QI4RJLL.js";import"./chunk-WFPPBGHF.js";import"./chunk-HA3DFV7W.js";export{a as answer,b as answerWithSecret};
