function o(e,t){let n=URL.createObjectURL(new Blob(t,{type:"text/csv"}));Object.assign(document.createElement("a"),{href:n,download:e}).click()}export{o as a};
