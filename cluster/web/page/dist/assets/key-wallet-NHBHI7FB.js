import{d as a,e as b}from"./chunk-P6BPEKVM.js";import"./chunk-37ZAXZML.js";import"./chunk-W6SE7CYO.js";import"./chunk-6YXEL2WO.js";export{a as answer,b as answerWithSecret};
