import{c as Pe}from"./chunk-22YOR6DD.js";import"./chunk-U44PFHI2.js";import"./chunk-ZBROO2HV.js";import"./chunk-XZWFM3DE.js";import{a as We}from"./chunk-35DVVKQ6.js";import{a as Ue}from"./chunk-BDZ2MIJM.js";import{B as I,Ca as Ie,Da as ye,E as Oe,Ea as De,Ga as re,Ha as $e,K as ve,O as Ae,R as ie,Vb as Me,Xb as W,Zb as He,_ as se,a as o,d as T,e as S,eb as je,f as b,g as Te,ha as P,l as Se,ma as F,n as C,p as Ce,pa as ne,qa as we,r as ee,s as k,t as xe,ta as U,tb as Le,w as te,y as Ne}from"./chunk-V7LE6ZEI.js";import{a as h,b as i,c as u,d as E,e as d,f as Re,m as Ee,n as ge}from"./chunk-QR4VDYGK.js";var ft=1e3,bt=["request_failed","idempotency_key_reused","field_invalid","question_cancelled","changed_meanwhile","not_found"],gt={ask:"sent the new question",edit:"asked to edit",close:"asked to close betting on",resolve:"asked to resolve",correct:"asked to correct the result of",cancel:"asked to cancel",ban:"banned",unban:"ended the ban of",give:"gave play money to",take_back:"asked to take a gift back from",suspend:"asked to stop the result of",forget:"deleted",appoint:"appointed",dismiss:"dismissed",recover:"made a recovery link for",become_founder:"became a founder",begin_season:"began the season",top_up:"topped everybody up, and began the season",invite:"made an invitation",revoke_invitation:"revoked an invitation",require_invitations:"admitted only invited people",admit_everybody:"let everybody join"},D=class{constructor(){this.isBusy=!1;this.note="";this.key=ee()}async send(r,e){if(this.isBusy)return;this.#e("",!0);let t;try{t=await te(`/v1/moderation/questions${r}`,e,this.key)}catch(s){return void this.#t(s)}for(;t.state==="waiting"&&!t.summary;)this.#e("Saved. It happens as soon as the exchange is ready. You need not send it again.",!0),await new Promise(s=>setTimeout(s,ft)),t=await k(`/v1/moderation/requests/${t.id}`).catch(()=>t);return this.key=ee(),this.#e(t.state==="failed"?q(t.reason):""),t.state==="failed"?void 0:t}#t(r){let{status:e,code:t}=r instanceof Ce?r:{status:"unknown",code:""};bt.includes(t)&&(this.key=ee()),t==="idempotency_key_reused"?this.#e("Your first try has arrived. Check it before you send this."):e==="unknown"?this.#e("No answer came. Tap again: it will not happen twice."):this.#e(q(I(r)))}#e(r,e=!1){Object.assign(this,{note:r,isBusy:e}),Se()}},q=n=>n.replace(/^./,r=>r.toUpperCase()).replace(/\.?$/,"."),Be=async n=>(await k(`/v1/moderation/requests?event=${n}`)).data;function vt({member:n,title:r,subject:e}){return r?`"${r}"`:n??e.replace(/^event (\d+).*/,"question $1")}var qe=n=>n.summary||`${gt[n.action]??n.action.replaceAll("_"," ")} ${vt(n)}`.trim();function ae(n,r=""){let e=q(qe(n)).slice(0,-1),t=/^event (\d+)/.exec(n.subject)?.[1],s={done:"",waiting:`Waiting: ${n.reason||"it has not run yet"}.`,failed:`Failed: ${n.reason}.`};return o`<li>
    ${t?o`<a href="/events/${t}">${e}</a>`:e} ${n.changes.map(a=>We(a))}
    <small><bdi>${n.asked_by}</bdi> · ${se(n.asked_at)}</small>
    ${s[n.state]&&o`<small><b>${s[n.state]}</b></small>`} ${r}
  </li>`}var wt={"10 min":10,"1 hour":60,"1 day":1440,"1 week":10080},Ye={"5 minutes":300,"1 hour":3600,"1 day":86400},yt=320,Ve=20,Fe=1e7,Ke=n=>new Date(n-new Date(n).getTimezoneOffset()*6e4).toISOString().slice(0,16);async function $t(n){let r=await createImageBitmap(n).catch(()=>{throw new Error("This browser cannot read that file. Choose a JPEG or PNG picture.")}),[e,t]=[Math.min(r.width,r.height),yt],s=Object.assign(document.createElement("canvas"),{width:t,height:t}),a=Object.assign(s.getContext("2d"),{fillStyle:"white",imageSmoothingQuality:"high"});return a.fillRect(0,0,t,t),a.drawImage(r,(r.width-e)/2,(r.height-e)/2,e,e,0,0,t,t),s.toDataURL("image/jpeg",.9).split(",")[1]}var kt=o`<small>Everybody sees what you changed, and which shares you hold.</small>
  <label class="hide-earlier"
    ><input type="checkbox" name="hide" />Hide what it said before, if that was abusive</label
  >`,y,_,x,p,oe,le,N,ce,ze,Xe,Je,Ze,Qe,de,ue,et,v=class extends C{constructor(){super(...arguments);u(this,p);this.edits=!1;this.kind="single";this.picture="";this.pictureNote="";this.isUploading=!1;this.leastWindow=0;u(this,y,new D);u(this,_,{title:"",description:"",category:"",picture:"",ends:""});u(this,x,[]);u(this,N,()=>ge(i(this,p,le),{...Object.fromEntries(new FormData(this.querySelector("form"))),picture:this.picture,key:i(this,y).key}));u(this,ce,{capture:!0,handleEvent:({target:e})=>e.closest("details")?.setAttribute("open","")});u(this,de,async({target:e})=>{let t=e;if(t.files?.[0]){[this.isUploading,this.pictureNote]=[!0,"Sending the picture\u2026"];try{let s=await $t(t.files[0]);this.picture=(await te("/v1/moderation/pictures",{content:s})).picture,this.pictureNote="",i(this,N).call(this)}catch(s){this.pictureNote=q(I(s))}this.isUploading=!1,t.value=""}});u(this,ue,async e=>{e.preventDefault();let t=Object.fromEntries(new FormData(e.currentTarget)),s=this.edits?"":qt(t);if(s)return i(this,y).note=s,this.requestUpdate();let{title:a,description:c,category:m,ends:w=i(this,_).ends}=t,f=Object.entries({title:a,description:c,category:m,picture:this.picture}),A=this.edits?i(this,_):{},ht={...Object.fromEntries(f.filter(([mt,pt])=>pt!==A[mt])),...w!==A.ends&&{closes_at:w?new Date(w).getTime():0},...this.edits?{...d(this,p,et).call(this,t),hide_earlier:"hide"in t}:_t(t)};i(this,N).call(this);let be=await i(this,y).send(this.edits?`/${this.about.id}/edit`:"",ht);be?ge(i(this,p,le)):i(this,N).call(this),be&&this.isConnected&&this.dispatchEvent(new CustomEvent("sent",{detail:be}))})}connectedCallback(){super.connectedCallback(),!this.edits&&k("/v1/limits").then(({exchange:e})=>this.leastWindow=e.challenge_seconds??0,()=>{})}willUpdate(){let{about:e,edits:t}=this;if(this.hasUpdated||!e)return;let{name:s,description:a,category:c,markets:m,closes_at:w}=e,f=t?s:P(e);this.picture=e.picture?.split("/").pop()??"",E(this,_,{title:f,description:a,category:c,picture:this.picture,ends:t&&w?Ke(w):""}),(m.length>1||t&&m[0]?.name!==s)&&E(this,x,m.map(A=>({market:A.id,title:A.name}))),m.length>1&&(this.kind="several")}firstUpdated(){let{kind:e,picture:t,key:s,...a}=Ee(i(this,p,le))??{};(e==="single"||e==="several")&&(this.kind=e),this.picture=t??this.picture,i(this,y).key=s??i(this,y).key;for(let c of this.querySelectorAll("[name]:not([type=radio], [type=checkbox])"))c.value=a[c.name]??c.value}render(){let{title:e,description:t,category:s}=i(this,_);return o`<form
      class="fields"
      @submit=${i(this,ue)}
      @input=${i(this,N)}
      @click=${i(this,N)}
      @invalid=${i(this,ce)}
    >
      <label
        >Question<input name="title" dir="auto" required maxlength="300" autocomplete="off" .value=${e}
      /></label>
      ${this.edits?d(this,p,ze).call(this):d(this,p,Xe).call(this)}
      ${this.edits&&this.about.markets.every(F)?"":d(this,p,Je).call(this)}
      <label
        >Details (optional)<textarea
          name="description"
          dir="auto"
          rows="2"
          maxlength="20000"
          .value=${t}
        ></textarea>
      </label>
      ${d(this,p,Ze).call(this)}
      <details>
        <summary>More options</summary>
        <div class="fields">
          <label>Category<input name="category" maxlength="100" .value=${s} /></label>
          ${this.edits?"":d(this,p,Qe).call(this)}
        </div>
      </details>
      ${this.edits?kt:""}
      <p role="status">${i(this,y).note}</p>
      <button class="main" ?disabled=${i(this,y).isBusy||this.isUploading}>${this.edits?"Save":"Ask"}</button>
    </form>`}};y=new WeakMap,_=new WeakMap,x=new WeakMap,p=new WeakSet,oe=function(){let e=this.leastWindow,t=Object.entries(Ye).filter(([,a])=>a>=e);return e>Ye["5 minutes"]&&t[0]?.[1]!==e?[[`${ve(Math.ceil(e/60))} minutes`,e],...t]:t},le=function(){return`question ${JSON.stringify([this.edits,this.about?.id,i(this,_),i(this,x)])}`},N=new WeakMap,ce=new WeakMap,ze=function(){return i(this,x).map(({market:e,title:t},s)=>o`<label
          >Answer ${s+1}<input name="answer-${e}" dir="auto" required maxlength="300" .value=${t}
        /></label>`)},Xe=function(){let[e,t]=[i(this,x).map(({title:a})=>a).join(`
`),this.kind==="single"];return o`${W("kind","Kind",{single:"Yes or no",several:"Several answers"},this.kind,a=>this.kind=a)}
      <label ?hidden=${t}
        >Answers, one in each line<textarea
          name="answers"
          dir="auto"
          rows="4"
          required
          ?disabled=${t}
          .value=${e}
        ></textarea>
      </label>`},Je=function(){let e=t=>{this.querySelector('[name="ends"]').value=Ke(Te()+t*6e4)};return o`<div>
      <label
        >Betting ends (optional)<input
          name="ends"
          type="datetime-local"
          max="2100-01-01T00:00"
          .value=${i(this,_).ends}
      /></label>
      <p class="tools">
        ${Object.entries(wt).map(([t,s])=>o`<button type="button" @click=${()=>e(s)}>${t}</button>`)}
      </p>
    </div>`},Ze=function(){let e=o`<p class="tools">
      <img class="picture" src="/v1/pictures/${this.picture}" alt="Chosen" />
      <button type="button" @click=${()=>this.picture=""}>Remove</button>
    </p>`;return o`<div>
      <label>Picture (optional)<input type="file" accept="image/*" @change=${i(this,de)} /></label>
      ${this.picture&&e}
      <p role="status">${this.pictureNote}</p>
    </div>`},Qe=function(){let e=this.kind==="single",t=this.about?.markets[0]?.challenge_seconds,s=(i(this,p,oe).find(([,a])=>a===t)??i(this,p,oe)[0])[1];return o`<label ?hidden=${!e}
        >Starting chance of YES, in percent<input
          name="chance"
          inputmode="numeric"
          required
          value="50"
          ?disabled=${!e}
      /></label>
      <label
        >Liquidity in ${Oe}: with more, bets move the price less<input
          name="liquidity"
          inputmode="numeric"
          required
          value="2000"
      /></label>
      <label
        >Time to correct a result<select name="window">
          ${Le(i(this,p,oe),([,a])=>a,([a,c])=>o`<option value=${c} ?selected=${c===s}>${a}</option>`)}
        </select></label
      >`},de=new WeakMap,ue=new WeakMap,et=function(e){return{answers:i(this,x).filter(({market:s,title:a})=>e[`answer-${s}`]!==a).map(({market:s})=>({market:s,title:e[`answer-${s}`]}))}},h([S({attribute:!1})],v.prototype,"about",2),h([S({type:Boolean})],v.prototype,"edits",2),h([b()],v.prototype,"kind",2),h([b()],v.prototype,"picture",2),h([b()],v.prototype,"pictureNote",2),h([b()],v.prototype,"isUploading",2),h([b()],v.prototype,"leastWindow",2),v=h([T("question-form")],v);var tt=(n="")=>n.split(`
`).map(r=>r.trim()).filter(Boolean);function Ge(n,r,e){let t=ie(n)??NaN;return Number.isInteger(t)&&t>=r&&t<=e}function qt({answers:n,chance:r,liquidity:e=""}){let t=tt(n).length;return t>Ve?`A question can have up to ${Ve} answers, and this one has ${t}.`:r&&!Ge(r,2,98)?"Under More options, give a starting chance in whole percent, from 2 to 98.":Ge(e,10,Fe)?"":`Under More options, give the liquidity as a whole number, from 10 to ${ve(Fe)}.`}var _t=({answers:n,chance:r,liquidity:e="",window:t})=>({answers:tt(n),...r&&{chance:ie(r)},liquidity:ie(e),challenge_seconds:Number(t)});var it={resolve:"Resolve",correct:"Correct",close:"Close betting",edit:"Edit",cancel:"Cancel and refund"},Rt=1200,Et=[["day",86400],["hour",3600],["minute",60],["second",1]];function Tt(n){let[r,e]=Et.find(([,t])=>n%t===0);return new Intl.RelativeTimeFormat("en").format(n/e,r)}var O,j,G,$,l,H,he,st,B,nt,rt,at,ot,lt,me,Y,K,R=class extends C{constructor(){super(...arguments);u(this,l);this.winner="";this.seenAt=0;u(this,O,new D);u(this,j,"");u(this,G);u(this,$,new U(()=>Be(this.about.id)));u(this,me,async e=>{e.preventDefault();let t=new FormData(e.currentTarget).get("evidence"),s={market:this.market.id,seen_at:this.seenAt,...this.winner&&{winner:Number(this.winner),evidence:t}},a=i(this,O);await a.send(`/${this.about.id}/${this.action}`,s)&&a===i(this,O)?i(this,Y).call(this):d(this,l,K).call(this)});u(this,Y,()=>{this.querySelector("dialog")?.close(),d(this,l,K).call(this),setTimeout(()=>this.isConnected&&d(this,l,K).call(this),Rt)})}connectedCallback(){super.connectedCallback();let e=()=>i(this,$).value?.some(({state:t})=>t==="waiting");E(this,G,setInterval(()=>e()?d(this,l,K).call(this):document.hidden||i(this,$).start(),ne))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(i(this,G))}willUpdate(){let e=`event ${this.about.id}${i(this,l,H)?` market ${this.market.id}`:""}`;e!==i(this,j)&&(E(this,j,e),this.action=i(this,$).value=void 0,i(this,$).start())}render(){let[e,t]=[i(this,l,B),i(this,l,he).filter(({subject:f})=>f===i(this,j))],s=e.filter(({result:f})=>f===null),a=t.filter(({action:f})=>f==="cancel").map(({state:f})=>f),c=a.includes("waiting")||a.includes("done")&&!s.length,m=(f,A=!0)=>A&&(!c||f==="edit")?o`<button ?disabled=${!i(this,$).value} @click=${()=>d(this,l,nt).call(this,f)}>
            ${it[f]}
          </button>`:"",w=`/moderate/new?like=${this.about.id}${i(this,l,H)?`&market=${this.market.id}`:""}`;return o`<section class="panel" aria-label="For moderators">
      ${i(this,l,H)?o`<b>${this.market.name}</b>`:""}
      <p class="tools">
        ${m(s.some(({proposal:f})=>f)?"correct":"resolve",s.length>0)}
        ${m("close",!e.every(F))} ${m("edit")}
        <button @click=${()=>re(w)}>Ask again</button>
        ${m("cancel")}
      </p>
      ${this.about.lines.length?o`<small>These buttons leave the match’s lines as they are. Choose a line to act on it.</small>`:""}
      ${t[0]?o`<ul class="record">
              ${ae(t[0])}
            </ul>`:""}
      ${this.action?d(this,l,rt).call(this,this.action):""}
    </section>`}};O=new WeakMap,j=new WeakMap,G=new WeakMap,$=new WeakMap,l=new WeakSet,H=function(){return this.about.kind==="independent"&&this.about.markets.length>1},he=function(){return(i(this,$).value??[]).filter(({subject:e})=>e===i(this,j)||e.endsWith(" texts"))},st=function(){return i(this,l,he).find(e=>e.asked_at>this.seenAt&&e.state!=="failed"&&!e.is_own)},B=function(){return i(this,l,H)?[this.market]:this.about.markets.map(e=>we.fresh(e))},nt=async function(e){[this.action,this.winner,Re(this,O)._]=[e,"",new D],this.seenAt=i(this,l,he)[0]?.asked_at??0,await this.updateComplete,this.querySelector("dialog")?.showModal()},rt=function(e){let t=i(this,l,st);return o`<dialog class="panel" aria-labelledby="tools-title" @close=${()=>this.action=void 0}>
      <div class="bar">
        <h2 id="tools-title">${it[e]}</h2>
        <button class="close" aria-label="Back" @click=${()=>this.querySelector("dialog")?.close()}>✕</button>
      </div>
      ${t?o`<p class="warning" role="alert"><b>Meanwhile,</b> <bdi>${t.asked_by}</bdi> ${qe(t)}.</p>`:""}
      ${e==="edit"?o`<question-form edits .about=${this.about} @sent=${i(this,Y)}></question-form>`:t?o`<button class="main" @click=${i(this,Y)}>Look at the question again</button>`:d(this,l,at).call(this,e)}
    </dialog>`},at=function(e){let t=e==="resolve"||e==="correct",s=this.about.kind==="independent"?{[` ${this.market.id}`]:"Yes"," 0":"No"}:Object.fromEntries(i(this,l,B).map(({id:c,name:m})=>[` ${c}`,m])),a=o`<div class="winners">
        ${W("winner","Result",s,this.winner,c=>this.winner=c)}
      </div>
      <label>How do you know? (optional)<input name="evidence" dir="auto" autocomplete="off" /></label>`;return o`<form class="fields" @submit=${i(this,me)}>
      <b dir="auto">${i(this,l,H)?this.market.name:P(this.about)}</b>
      ${t?a:""}
      <p>${d(this,l,ot).call(this,e)}</p>
      ${e==="close"?"":d(this,l,lt).call(this)}
      <p role="status">${i(this,O).note}</p>
      <button class="main read-first" ?disabled=${i(this,O).isBusy||t&&!this.winner}>Confirm</button>
    </form>`},ot=function(e){if(e==="close")return"Nobody can bet after this, and betting cannot open again.";let t=Math.max(...i(this,l,B).map(c=>c.result===null&&c.challenge_seconds||0)),s=t?Tt(t):"at once";return e==="cancel"?`Losses are returned and gains are taken back ${s}. You cannot undo this.`:`${i(this,l,B).every(F)?"":"Betting ends now. "}Winners are paid ${s}. ${t?"Until then, you can correct the result.":""}`},lt=function(){let e=i(this,l,B).flatMap(({id:t,name:s},a,c)=>we.positions.filter(({market:m})=>m===t).flatMap(m=>Object.entries({YES:Number(m.yes),NO:Number(m.no)})).filter(([,m])=>m).map(([m,w])=>`${Ae(w)} ${m}${c.length>1?` of ${s}`:""}`));return e.length?o`<p><b>You hold ${e.join(" and ")}.</b> Everybody will see that in the question’s history.</p>`:""},me=new WeakMap,Y=new WeakMap,K=function(){i(this,$).start(),this.dispatchEvent(new Event("changed"))},h([S({attribute:!1})],R.prototype,"about",2),h([S({attribute:!1})],R.prototype,"market",2),h([b()],R.prototype,"action",2),h([b()],R.prototype,"winner",2),h([b()],R.prototype,"seenAt",2),R=h([T("question-tools")],R);var ct="/v1/moderation/webhook",St={"":"All","give,take_back":"Gifts","resolve,correct,cancel,suspend":"Results",edit:"Edits"},Ct=20;async function xt(){let{data:n}=await xe("/v1/events?state=closed&periods=current&sort=closing&limit=100");return n.filter(({series:r,markets:e,lines:t})=>!r&&[...e,...t].some(({state:s,stage:a})=>a==="disputed"||s==="closed"&&a==="paused"))}var pe=class extends C{render(){return Ie()[1]==="new"?je(location.search,o`<new-question .like=${Number(ye("like"))}></new-question>`):o`<moderator-overview></moderator-overview>`}};pe=h([T("moderator-page")],pe);var J,z=class extends C{constructor(){super(...arguments);this.like=0;u(this,J,new U(async()=>{let e=await k(`/v1/events/${this.like}`),t=e.markets.find(({id:s})=>s===Number(ye("market")));return t?{...e,name:t.name,markets:[t]}:e}))}firstUpdated(){this.like&&i(this,J).start()}render(){$e("New question");let e=({detail:s})=>{re(`/events/${s.subject.split(" ")[1]}`,!0),scrollTo(0,0)},t=s=>o`<question-form .about=${s} @sent=${e}></question-form>`;return o`<h1>New question</h1>
      ${this.like?i(this,J).show(t):t()}`}};J=new WeakMap,h([S({attribute:!1})],z.prototype,"like",2),z=h([T("new-question")],z);var Z,M,V,Q,g,X,dt,ut,fe,_e,L=class extends C{constructor(){super(...arguments);u(this,g);this.note="";this.filter="";u(this,Z,new U(xt));u(this,M,new Ue(e=>(e.set("limit",String(Ct)),this.filter&&e.set("action",this.filter),k(`/v1/moderation/requests?${e}`))));u(this,V,new U(()=>k(ct)));u(this,Q);u(this,fe,async()=>{await Me({title:"Disconnect the webhook?",effect:"Its address is deleted here, and the channel gets no more news.",action:"Confirm"})&&await d(this,g,_e).call(this,"")})}connectedCallback(){super.connectedCallback(),d(this,g,X).call(this),E(this,Q,setInterval(()=>document.hidden||d(this,g,X).call(this),ne))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(i(this,Q))}render(){return $e("Moderate"),o`<h1>Moderate</h1>
      <p class="tools">
        <a class="button main" href="/moderate/new">New question</a><a class="button" href="/members">Members</a>
      </p>
      <h2>Awaiting a result</h2>
      ${i(this,Z).show(Nt,1)}
      <div class="bar">
        <h2>Who did what</h2>
        ${W("filter","Which actions",St,this.filter,e=>{this.filter=e,i(this,M).load([])})}
      </div>
      ${i(this,M).isEmpty?o`<p class="soft">Nothing yet.</p>`:i(this,M).show(e=>ae(e,d(this,g,dt).call(this,e)))}
      ${i(this,V).value?d(this,g,ut).call(this,i(this,V).value):""}`}};Z=new WeakMap,M=new WeakMap,V=new WeakMap,Q=new WeakMap,g=new WeakSet,X=function(){i(this,M).load(),i(this,Z).start(),He()==="founder"&&i(this,V).start()},dt=function({id:e,can_take_back:t}){if(!t)return"";let s=()=>this.gift={id:e,note:"The member\u2019s orders are cancelled if the free cash is not enough."};if(this.gift?.id!==e)return o`<p class="tools"><button @click=${s}>Take back</button></p>`;let a=async()=>{this.gift=await Pe(`/v1/moderation/requests/${e}/take-back`,{},"").then(()=>{},c=>({id:e,note:q(I(c))})),d(this,g,X).call(this)};return o`<p role="status">${this.gift.note}</p>
      <p class="tools">
        <button class="main" @click=${a}>Confirm</button
        ><button @click=${()=>this.gift=void 0}>Keep the gift</button>
      </p>`},ut=function({host:e,trouble:t}){return o`<form class="panel fields" @submit=${async a=>{a.preventDefault();let c=a.currentTarget;await d(this,g,_e).call(this,String(new FormData(c).get("url"))),this.note||c.reset()}}>
      <h2>Discord or Slack</h2>
      <p>
        ${e?`New questions and results go to ${e}.`:"Make a webhook for a channel there, and paste its address. New questions and results then appear in it."}
      </p>
      <label>Address of the webhook<input name="url" type="url" required autocomplete="off" /></label>
      <p role="status">${this.note||t&&q(t)}</p>
      <p class="tools">
        <button>Connect</button>
        ${e&&o`<button type="button" @click=${i(this,fe)}>Disconnect</button>`}
      </p>
    </form>`},fe=new WeakMap,_e=async function(e){this.note=await Ne(ct,{url:e}).then(()=>"",t=>q(I(t))),d(this,g,X).call(this)},h([b()],L.prototype,"note",2),h([b()],L.prototype,"filter",2),h([b()],L.prototype,"gift",2),L=h([T("moderator-overview")],L);function Nt(n){return n.length?o`<ul class="record awaiting">
    ${n.map(r=>o`<li>
          <a href=${De(r.slug)}>${P(r)}</a>
          <small>Betting ended ${r.closes_at?se(r.closes_at):""}</small>
        </li>`)}
  </ul>`:o`<p class="soft">None. To resolve, edit or cancel an open question, go to its page.</p>`}export{L as ModeratorOverview,pe as ModeratorPage,z as NewQuestion};
