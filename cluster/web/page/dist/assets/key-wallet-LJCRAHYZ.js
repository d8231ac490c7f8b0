import{d as a,e as b}from"./chunk-XXXFLSO4.js";import"./chunk-IVD5BUGN.js";import"./chunk-V7LE6ZEI.js";import"./chunk-QR4VDYGK.js";export{a as answer,b as answerWithSecret};
