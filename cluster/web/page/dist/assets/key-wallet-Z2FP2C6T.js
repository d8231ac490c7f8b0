import{d as a,e as b}from"./chunk-OK5QKUSV.js";import"./chunk-IVD5BUGN.js";import"./chunk-UXIP7TY4.js";import"./chunk-QR4VDYGK.js";export{a as answer,b as answerWithSecret};
