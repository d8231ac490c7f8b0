import{Vb as a}from"./chunk-5TSUAID4.js";import"./chunk-ZPCDXLJK.js";export{a as Page};
