import{b as a,c as b,d as c}from"./chunk-5AD5GD3Z.js";import"./chunk-WHXZDEEL.js";import"./chunk-LAGSOJ2G.js";export{c as GiftList,b as QuestionHistory,a as editView};
