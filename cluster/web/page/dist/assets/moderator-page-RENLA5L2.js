import{a as Se}from"./chunk-OP4STOYN.js";import{b as Q}from"./chunk-Q7K7LJIZ.js";import{j as qe}from"./chunk-H6DAJI2S.js";import{a as Re,b as de,e as ee,f as ue}from"./chunk-X2Q532TF.js";import"./chunk-DKZMGHHE.js";import{a as y,b as k,c as v}from"./chunk-IP2CGE5O.js";import"./chunk-DT2EU6QP.js";import{$ as ye,B as O,E as we,Ia as Z,Ja as ce,La as j,N as $e,a as p,b as i,c as u,d as $,da as ke,e as d,f as be,ga as q,i as n,ka as X,n as fe,s as ve,u as G,v as N,xa as L,y as J,z as ge}from"./chunk-35HFKBLV.js";var We=1e3,Ve={ask:"new question",ban:"banned",unban:"ended the ban of",give:"gave play money to",forget:"deleted",appoint:"appointed",dismiss:"dismissed",recover:"made a recovery link for",become_founder:"became a founder:",begin_season:"began a season",top_up:"topped everybody up",invite:"made an invitation"},C=class{constructor(){this.isBusy=!1;this.note="";this.#t=G()}#t;async send(l,e){if(this.isBusy)return;this.#e("",!0);let t;try{t=await J(`/v1/moderation/questions${l}`,e,this.#t)}catch(s){return void this.#s(s)}for(this.#t=G();t.state==="waiting"&&!t.summary;)this.#e("Saved. It happens as soon as the exchange is ready. You need not send it again.",!0),await new Promise(s=>setTimeout(s,We)),t=await N(`/v1/moderation/requests/${t.id}`).catch(()=>t);return this.#e(t.state==="failed"?R(t.reason):""),t.state==="failed"?void 0:t}#s(l){let{status:e,code:t}=l instanceof ve?l:{status:"unknown",code:""};e==="rejected"&&(this.#t=G()),t==="idempotency_key_reused"?this.#e("Your first try has arrived. Check it before you send this."):e==="unknown"?this.#e("No answer came. Tap again: it will not happen twice."):this.#e(R(O(l)))}#e(l,e=!1){Object.assign(this,{note:l,isBusy:e}),ke()}},R=r=>r.replace(/^./,l=>l.toUpperCase()).replace(/\.?$/,"."),te=async(r="")=>(await N(`/v1/moderation/requests${r&&`?subject=${r}`}`)).data;function se(r){let l=R(r.summary||`${Ve[r.action]??r.action} ${r.subject}`.trim()).slice(0,-1),e=/^event (\d+)/.exec(r.subject)?.[1],t={done:"",waiting:`Waiting: ${r.reason||"it has not run yet"}.`,failed:`Failed: ${r.reason}.`};return n`<li>
    ${e?n`<a href="/events/${e}">${l}</a>`:l}
    <small><bdi>${r.asked_by}</bdi> · ${ye(r.asked_at)}</small>
    ${t[r.state]&&n`<small><b>${t[r.state]}</b></small>`}
  </li>`}var Ye={"10 min":10,"1 hour":60,"1 day":1440,"1 week":10080},me={"1 minute":60,"5 minutes":300,"1 hour":3600,"1 day":86400},Ke=320,Ee=r=>new Date(r-new Date(r).getTimezoneOffset()*6e4).toISOString().slice(0,16);async function ze(r){let l=await createImageBitmap(r).catch(()=>{throw new Error("This browser cannot read that file. Choose a JPEG or PNG picture.")}),[e,t]=[Math.min(l.width,l.height),Ke],s=Object.assign(document.createElement("canvas"),{width:t,height:t}),a=Object.assign(s.getContext("2d"),{fillStyle:"white",imageSmoothingQuality:"high"});return a.fillRect(0,0,t,t),a.drawImage(l,(l.width-e)/2,(l.height-e)/2,e,e,0,0,t,t),s.toDataURL("image/jpeg",.9).split(",")[1]}var I,S,_,ie,b,Te,xe,Ce,_e,Ne,ne,re,Oe,g=class extends q{constructor(){super(...arguments);u(this,b);this.edits=!1;this.kind="single";this.picture="";this.pictureNote="";this.isUploading=!1;u(this,I,new C);u(this,S,{title:"",description:"",category:"",picture:"",ends:""});u(this,_,[]);u(this,ie,{capture:!0,handleEvent:({target:e})=>e.closest("details")?.setAttribute("open","")});u(this,ne,async({target:e})=>{let t=e;if(t.files?.[0]){[this.isUploading,this.pictureNote]=[!0,"Sending the picture\u2026"];try{let s=await ze(t.files[0]);this.picture=(await J("/v1/moderation/pictures",{content:s})).picture,this.pictureNote=""}catch(s){this.pictureNote=R(O(s))}this.isUploading=!1,t.value=""}});u(this,re,async e=>{e.preventDefault();let t=Object.fromEntries(new FormData(e.currentTarget)),{title:s,description:a,category:c,ends:m=i(this,S).ends}=t,h=Object.entries({title:s,description:a,category:c,picture:this.picture}),w=this.edits?i(this,S):{},F={...Object.fromEntries(h.filter(([Ue,Be])=>Be!==w[Ue])),...m!==w.ends&&{closes_at:m?new Date(m).getTime():0},...this.edits?d(this,b,Oe).call(this,t):Fe(t)},he=await i(this,I).send(this.edits?`/${this.about.id}/edit`:"",F);he&&this.isConnected&&this.dispatchEvent(new CustomEvent("sent",{detail:he}))})}willUpdate(){let{about:e,edits:t}=this;if(this.hasUpdated||!e)return;let{name:s,description:a,category:c,markets:m,closes_at:h}=e,w=t?s:X(e);this.picture=e.picture?.split("/").pop()??"",$(this,S,{title:w,description:a,category:c,picture:this.picture,ends:t&&h?Ee(h):""}),(m.length>1||t&&m[0]?.name!==s)&&$(this,_,m.map(F=>({market:F.id,title:F.name}))),m.length>1&&(this.kind="several")}render(){let{title:e,description:t,category:s}=i(this,S);return n`<form class="fields" @submit=${i(this,re)} @invalid=${i(this,ie)}>
      <label
        >Question<input name="title" dir="auto" required maxlength="300" autocomplete="off" .value=${e}
      /></label>
      ${this.edits?d(this,b,Te).call(this):d(this,b,xe).call(this)}
      ${this.edits&&this.about.markets.every(L)?"":d(this,b,Ce).call(this)}
      <label
        >Details (optional)<textarea
          name="description"
          dir="auto"
          rows="2"
          maxlength="20000"
          .value=${t}
        ></textarea>
      </label>
      ${d(this,b,_e).call(this)}
      <details>
        <summary>More options</summary>
        <div class="fields">
          <label>Category<input name="category" maxlength="100" .value=${s} /></label>
          ${this.edits?"":d(this,b,Ne).call(this)}
        </div>
      </details>
      ${this.edits?n`<small>Members see that a text was changed, and what it said before.</small>`:""}
      <p role="status">${i(this,I).note}</p>
      <button class="main" ?disabled=${i(this,I).isBusy||this.isUploading}>${this.edits?"Save":"Ask"}</button>
    </form>`}};I=new WeakMap,S=new WeakMap,_=new WeakMap,ie=new WeakMap,b=new WeakSet,Te=function(){return i(this,_).map(({market:e,title:t},s)=>n`<label
          >Answer ${s+1}<input name="answer-${e}" dir="auto" required maxlength="300" .value=${t}
        /></label>`)},xe=function(){let[e,t]=[i(this,_).map(({title:a})=>a).join(`
`),this.kind==="single"];return n`${Q("kind","Kind",{single:"Yes or no",several:"Several answers"},this.kind,a=>this.kind=a)}
      <label ?hidden=${t}
        >Answers, one in each line<textarea
          name="answers"
          dir="auto"
          rows="4"
          required
          ?disabled=${t}
          .value=${e}
        ></textarea>
      </label>`},Ce=function(){let e=t=>{this.querySelector('[name="ends"]').value=Ee(fe()+t*6e4)};return n`<div>
      <label
        >Betting ends (optional)<input
          name="ends"
          type="datetime-local"
          max="2100-01-01T00:00"
          .value=${i(this,S).ends}
      /></label>
      <p class="tools">
        ${Object.entries(Ye).map(([t,s])=>n`<button type="button" @click=${()=>e(s)}>${t}</button>`)}
      </p>
    </div>`},_e=function(){let e=n`<p class="tools">
      <img class="picture" src="/v1/pictures/${this.picture}" alt="Chosen" />
      <button type="button" @click=${()=>this.picture=""}>Remove</button>
    </p>`;return n`<div>
      <label>Picture (optional)<input type="file" accept="image/*" @change=${i(this,ne)} /></label>
      ${this.picture&&e}
      <p role="status">${this.pictureNote}</p>
    </div>`},Ne=function(){let e=this.kind==="single",t=this.about?.markets[0]?.challenge_seconds,s=Object.values(me).find(a=>a===t)??me["5 minutes"];return n`<label ?hidden=${!e}
        >Starting chance of YES, in percent<input
          name="chance"
          type="number"
          required
          min="2"
          max="98"
          value="50"
          ?disabled=${!e}
      /></label>
      <label
        >Liquidity in ${we}: with more, bets move the price less<input
          name="liquidity"
          type="number"
          required
          min="10"
          max="10000000"
          value="2000"
      /></label>
      <label
        >Time to correct a result<select name="window">
          ${Object.entries(me).map(([a,c])=>n`<option value=${c} ?selected=${c===s}>${a}</option>`)}
        </select></label
      >`},ne=new WeakMap,re=new WeakMap,Oe=function(e){return{answers:i(this,_).filter(({market:s,title:a})=>e[`answer-${s}`]!==a).map(({market:s})=>({market:s,title:e[`answer-${s}`]}))}},p([k({attribute:!1})],g.prototype,"about",2),p([k({type:Boolean})],g.prototype,"edits",2),p([v()],g.prototype,"kind",2),p([v()],g.prototype,"picture",2),p([v()],g.prototype,"pictureNote",2),p([v()],g.prototype,"isUploading",2),g=p([y("question-form")],g);var Fe=({answers:r="",chance:l,liquidity:e,window:t})=>({answers:r.split(`
`).map(s=>s.trim()).filter(Boolean),...l&&{chance:Number(l)},liquidity:Number(e),challenge_seconds:Number(t)});var je={resolve:"Resolve",correct:"Correct",close:"Close betting",edit:"Edit",cancel:"Cancel and refund"},Ge=1200,Je=[["day",86400],["hour",3600],["minute",60],["second",1]];function Xe(r){let[l,e]=Je.find(([,t])=>r%t===0);return new Intl.RelativeTimeFormat("en").format(r/e,l)}var T,M,U,x,o,A,D,Ie,Ae,De,Me,He,ae,B,P,E=class extends q{constructor(){super(...arguments);u(this,o);this.winner="";u(this,T,new C);u(this,M,"");u(this,U);u(this,x,new j(()=>te(i(this,M))));u(this,ae,async e=>{e.preventDefault();let t=new FormData(e.currentTarget).get("evidence"),s={market:this.market.id,...this.winner&&{winner:Number(this.winner),evidence:t}},a=i(this,T);await a.send(`/${this.about.id}/${this.action}`,s)&&a===i(this,T)?i(this,B).call(this):d(this,o,P).call(this)});u(this,B,()=>{this.querySelector("dialog")?.close(),d(this,o,P).call(this),setTimeout(()=>this.isConnected&&d(this,o,P).call(this),Ge)})}connectedCallback(){super.connectedCallback();let e=()=>i(this,x).value?.some(({state:t})=>t==="waiting");$(this,U,setInterval(()=>e()&&d(this,o,P).call(this),Z))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(i(this,U))}willUpdate(){let e=`event ${this.about.id}${i(this,o,A)?` market ${this.market.id}`:""}`;e!==i(this,M)&&($(this,M,e),this.action=i(this,x).value=void 0,i(this,x).start())}render(){let[e,t]=[i(this,o,D),i(this,x).value??[]],s=t.some(({action:h,state:w})=>h==="cancel"&&w!=="failed"),a=e.filter(({result:h})=>h===null),c=(h,w=!0)=>w&&!s?n`<button @click=${()=>d(this,o,Ie).call(this,h)}>${je[h]}</button>`:"",m=`/moderate/new?like=${this.about.id}${i(this,o,A)?`&market=${this.market.id}`:""}`;return n`<section class="panel" aria-label="For moderators">
      ${i(this,o,A)?n`<b>${this.market.name}</b>`:""}
      <p class="tools">
        ${c(a.some(({proposal:h})=>h)?"correct":"resolve",a.length>0)}
        ${c("close",!e.every(L))} ${c("edit")}
        <button @click=${()=>ee(m)}>Ask again</button>
        ${c("cancel")}
      </p>
      ${t[0]?n`<ul class="record">
              ${se(t[0])}
            </ul>`:""}
      ${this.action?d(this,o,Ae).call(this,this.action):""}
    </section>`}};T=new WeakMap,M=new WeakMap,U=new WeakMap,x=new WeakMap,o=new WeakSet,A=function(){return this.about.kind==="independent"&&this.about.markets.length>1},D=function(){return i(this,o,A)?[this.market]:this.about.markets.map(e=>ce.fresh(e))},Ie=async function(e){[this.action,this.winner,be(this,T)._]=[e,"",new C],await this.updateComplete,this.querySelector("dialog")?.showModal()},Ae=function(e){return n`<dialog class="panel" aria-labelledby="tools-title" @close=${()=>this.action=void 0}>
      <div class="bar">
        <h2 id="tools-title">${je[e]}</h2>
        <button class="close" aria-label="Back" @click=${()=>this.querySelector("dialog")?.close()}>✕</button>
      </div>
      ${e==="edit"?n`<question-form edits .about=${this.about} @sent=${i(this,B)}></question-form>`:d(this,o,De).call(this,e)}
    </dialog>`},De=function(e){let t=e==="resolve"||e==="correct",s=this.about.kind==="independent"?{[` ${this.market.id}`]:"Yes"," 0":"No"}:Object.fromEntries(i(this,o,D).map(({id:c,name:m})=>[` ${c}`,m])),a=n`<div class="winners">
        ${Q("winner","Result",s,this.winner,c=>this.winner=c)}
      </div>
      <label>How do you know? (optional)<input name="evidence" dir="auto" autocomplete="off" /></label>`;return n`<form class="fields" @submit=${i(this,ae)}>
      <b dir="auto">${i(this,o,A)?this.market.name:X(this.about)}</b>
      ${t?a:""}
      <p>${d(this,o,Me).call(this,e)}</p>
      ${e==="close"?"":d(this,o,He).call(this)}
      <p role="status">${i(this,T).note}</p>
      <button class="main" ?disabled=${i(this,T).isBusy||t&&!this.winner}>Confirm</button>
    </form>`},Me=function(e){if(e==="close")return"Nobody can bet after this, and betting cannot open again.";let t=Math.max(...i(this,o,D).map(c=>c.result===null&&c.challenge_seconds||0)),s=t?Xe(t):"at once";return e==="cancel"?`Losses are returned and gains are taken back ${s}. You cannot undo this.`:`${i(this,o,D).every(L)?"":"Betting ends now. "}Winners are paid ${s}. ${t?"Until then, you can correct the result.":""}`},He=function(){let e=i(this,o,D).flatMap(({id:t,name:s},a,c)=>ce.positions.filter(({market:m})=>m===t).flatMap(m=>Object.entries({YES:Number(m.yes),NO:Number(m.no)})).filter(([,m])=>m).map(([m,h])=>`${$e(h)} ${m}${c.length>1?` of ${s}`:""}`));return e.length?n`<p><b>You hold ${e.join(" and ")}.</b> Other moderators will see that.</p>`:""},ae=new WeakMap,B=new WeakMap,P=function(){i(this,x).start(),this.dispatchEvent(new Event("changed"))},p([k({attribute:!1})],E.prototype,"about",2),p([k({attribute:!1})],E.prototype,"market",2),p([v()],E.prototype,"action",2),p([v()],E.prototype,"winner",2),E=p([y("question-tools")],E);var Le="/v1/moderation/webhook",oe=class extends q{render(){return Re()[1]==="new"?qe(location.search,n`<new-question .like=${Number(de("like"))}></new-question>`):n`<moderator-overview></moderator-overview>`}};oe=p([y("moderator-page")],oe);var Y,W=class extends q{constructor(){super(...arguments);this.like=0;u(this,Y,new j(async()=>{let e=await N(`/v1/events/${this.like}`),t=e.markets.find(({id:s})=>s===Number(de("market")));return t?{...e,name:t.name,markets:[t]}:e}))}firstUpdated(){this.like&&i(this,Y).start()}render(){ue("New question");let e=({detail:s})=>{ee(`/events/${s.subject.split(" ")[1]}`,!0),scrollTo(0,0)},t=s=>n`<question-form .about=${s} @sent=${e}></question-form>`;return n`<h1>New question</h1>
      ${this.like?i(this,Y).show(t):t()}`}};Y=new WeakMap,p([k({attribute:!1})],W.prototype,"like",2),W=p([y("new-question")],W);var K,H,z,f,le,Pe,pe,V=class extends q{constructor(){super(...arguments);u(this,f);this.note="";u(this,K,new j(()=>te()));u(this,H,new j(()=>N(Le)));u(this,z)}connectedCallback(){super.connectedCallback(),d(this,f,le).call(this),$(this,z,setInterval(()=>document.hidden||d(this,f,le).call(this),Z))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(i(this,z))}render(){return ue("Moderate"),n`<h1>Moderate</h1>
      <p class="tools">
        <a class="button main" href="/moderate/new">New question</a><a class="button" href="/members">Members</a>
      </p>
      <p>To resolve, edit or cancel a question, open its page.</p>
      ${i(this,H).value?d(this,f,Pe).call(this,i(this,H).value):""}
      <h2>Who did what</h2>
      ${i(this,K).show(e=>e.length?n`<ul class="record">
              ${e.map(se)}
            </ul>`:n`<p class="empty">Nothing yet.</p>`)}`}};K=new WeakMap,H=new WeakMap,z=new WeakMap,f=new WeakSet,le=function(){i(this,K).start(),Se()==="founder"&&i(this,H).start()},Pe=function({host:e,trouble:t}){return n`<form class="panel fields" @submit=${async a=>{a.preventDefault();let c=a.currentTarget;await d(this,f,pe).call(this,String(new FormData(c).get("url"))),this.note||c.reset()}}>
      <h2>Discord or Slack</h2>
      <p>
        ${e?`New questions and results go to ${e}.`:"Make a webhook for a channel there, and paste its address. New questions and results then appear in it."}
      </p>
      <label>Address of the webhook<input name="url" type="url" required autocomplete="off" /></label>
      <p role="status">${this.note||t&&R(t)}</p>
      <p class="tools">
        <button>Connect</button>
        ${e&&n`<button type="button" @click=${()=>d(this,f,pe).call(this,"")}>Disconnect</button>`}
      </p>
    </form>`},pe=async function(e){this.note=await ge(Le,{url:e}).then(()=>"",t=>R(O(t))),d(this,f,le).call(this)},p([v()],V.prototype,"note",2),V=p([y("moderator-overview")],V);export{V as ModeratorOverview,oe as ModeratorPage,W as NewQuestion};
