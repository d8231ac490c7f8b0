import{a}from"./chunk-TANRUHFE.js";import"./chunk-5TSUAID4.js";import"./chunk-ZPCDXLJK.js";export{a as qrCode};
