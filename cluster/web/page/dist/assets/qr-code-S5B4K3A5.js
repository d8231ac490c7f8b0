import{a}from"./chunk-CV3AKEPJ.js";import"./chunk-RMJZZPJO.js";import"./chunk-TFBKVSUY.js";export{a as qrCode};
