import{a,b,c}from"./chunk-PNHEBFYB.js";import"./chunk-233JNDTV.js";import"./chunk-6WH3VNN7.js";import"./chunk-QR4VDYGK.js";export{c as GiftList,b as QuestionHistory,a as editView};
