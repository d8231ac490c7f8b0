import{d as a,e as b}from"./chunk-5E4SFGNI.js";import"./chunk-IVD5BUGN.js";import"./chunk-HGVYHV7Q.js";import"./chunk-QR4VDYGK.js";export{a as answer,b as answerWithSecret};
