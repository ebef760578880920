/**
 * The types that the player's modules share.
 *
 * `WireScene` is what a page contains; the types from api.js are generated from the Rust that
 * writes it, and simulation/decode.js turns it into `SceneData`. The types up to `Program` are
 * those of crates/core/protocol/src/program.rs, with the same names, as far as the player uses
 * them. All values of other types are created by the player and are never stored.
 *
 * @typedef {any} Expr `"Me"`, or an object with the kind of the expression as its only key
 * @typedef {any} Constant `"None"`, or an object with the type of the value as its only key
 * @typedef {{ Words?: string, Value?: Expr }} Part a text, or a value between texts
 * @typedef {import("./simulation/decode.js").Statement} Statement
 * @typedef {object} Register
 * @property {string} name
 * @property {Expr} first its initial value
 * @property {boolean} durable
 * @property {{ name: string, value: Part[] }} [shown] how the picture shows it
 * @property {number} [label]
 * @typedef {number | { limit: number }} Duration in milliseconds, or the position of the limit that
 *   says how long it is
 * @typedef {object} Trigger neither is there for a restart
 * @property {{ message: number, carries: number, queued: boolean }} [Message]
 * @property {{ name: string, by_hand: boolean, after: { least: Duration, most: Duration } | null,
 *   choices?: Expr, begins?: number }} [Action] `choices`: the values from which its parameter is
 *   chosen; `begins`: the register, if it only chooses the first value of one
 * @typedef {object} Rule
 * @property {Trigger} trigger
 * @property {{ condition: Expr, label?: number }[]} guards
 * @property {Statement[]} body
 * @property {boolean} [looks] whether it is an action that reads the registers of others
 * @property {number} [label]
 * @typedef {object} Role
 * @property {string} name
 * @property {string} plural
 * @property {{ one: string, many: string, names?: string[] }} [called] what readers see instead of
 *   these names
 * @property {boolean} outside whether its actors are outside the service, and so have no faults
 * @property {Register[]} registers
 * @property {Rule[]} rules
 * @typedef {"Changes" | "Decreases" | "Ends"} Never
 * @typedef {object} Program
 * @property {string[]} words
 * @property {Role[]} roles
 * @property {string[]} messages
 * @property {boolean} [generated] whether Synod has written it for a story
 * @property {number} [crash] the message that tells an actor of a crash, if there is a rule for it
 * @property {{ role: number, register: number } | null} outcome the register that distinguishes the
 *   outcomes of runs
 * @property {boolean} order whether channels keep order
 * @property {number} [order_label] the label of the line that says so
 * @property {string[]} [labels]
 *
 * @typedef {import("./parts.js").Parts} Parts
 *
 * @typedef {string} Act `act`, `do` (a certain rule), `deliver` (a message), `leave` (the story),
 *   or the name of a fault
 * @typedef {import("./simulation/moves.js").Move} Move
 * @typedef {import("./simulation/moves.js").Click} Click
 * @typedef {import("./simulation/decode.js").Until} Until
 * @typedef {import("./simulation/decode.js").Beat} Beat
 * @typedef {import("./simulation/decode.js").Story} Story
 * @typedef {import("./simulation/decode.js").Dare} Dare
 * @typedef {import("./simulation/decode.js").Homework} Homework
 * @typedef {import("./simulation/decode.js").Switch} Switch
 * @typedef {import("./simulation/decode.js").SceneData} SceneData
 * @typedef {{ played: Timeline, now: number, beat?: number }} Poster the later moment on which a
 *   slide opens. That of a cover has no beat.
 * @typedef {{ current: () => Poster | undefined, draw?: (poster?: Poster) => void }} PosterSource
 *
 * @typedef {import("../shared/api.js").WireScene} WholeScene
 * @typedef {"program" | "cast" | "drive" | "faults" | "seeds" | "pictures" | "constants"} NotEmpty
 * @typedef {Partial<WholeScene> & Required<Pick<WholeScene, NotEmpty>>} WireScene the scene as
 *   contained in the page, which leaves out empty lists
 *
 * @typedef {object} Prepared the additional properties of a prepared scene: its actors, its opening
 *   world, and what depends on the lines that are struck out
 * @property {SceneData} data the scene before any line was struck out
 * @property {Role[]} roles without the lines that are struck out
 * @property {boolean} order whether channels keep order, unless that line is struck out
 * @property {Actor[]} actors
 * @property {World} opening
 * @property {string[]} without the labels of the lines that are struck out, and of other numbers
 * @property {(Story | undefined)[]} stories the story of the slide, and that of the struck-out line
 * @property {boolean} [isStill] whether there are no timers, as before a scene opens
 * @property {Envelope[]} begun the messages that are in flight when the run begins
 *
 * @typedef {Omit<SceneData, "told"> & Prepared} Scene
 *
 * @typedef {object} Actor
 * @property {number} id its index among all actors
 * @property {number} role
 * @property {number} number its number within its role, from 1
 * @property {string} name its name for readers
 * @property {string} short its name where there is little room: `A2`
 * @property {string} inRules the same, but the name of its role if it is the only one that has it
 * @property {string} written its name in the protocol and in the attributes of the picture
 * @property {Register[]} registers
 * @property {Rule[]} rules
 * @property {string} [plural] the plural name of its role
 * @property {boolean} outside whether it is outside the service, and so has no faults
 *
 * @typedef {object} Held the state of an actor
 * @property {boolean} alive
 * @property {number} [apart] how it is isolated; see world.js
 * @property {Value[]} registers
 * @property {Envelope[]} inbox
 * @property {number[]} carried the number of messages it has sent to each actor
 * @property {number[]} open the registers whose first value can still be chosen, because it has not
 *   done anything yet
 *
 * @typedef {object} World
 * @property {Held[]} actors
 *
 * @typedef {object} Envelope a message
 * @property {Actor} from
 * @property {Actor} to
 * @property {number} name its index in `scene.messages`
 * @property {Value[]} carries
 * @property {string} shown its text in the picture; empty to show all its values
 * @property {number} nth the number of earlier messages from its sender to its receiver
 * @property {number} left when it was sent; this and the next two properties are set at that time
 * @property {number} arrives
 * @property {Due} [due] its scheduled arrival; none if a story keeps it from arriving
 * @property {number} [hash] the hash of its sender, receiver and contents
 *
 * @typedef {object} Choice an action that an actor can do
 * @property {number} rule its index among the rules of the actor
 * @property {number} nth the index of its parameter among the values to choose from; 0 without one
 * @property {Value[]} locals its parameter, if it has one
 *
 * @typedef {object} Item an item of the menu for an actor or a message
 * @property {string} words
 * @property {Move} [move] what it stands for, without the actor or the message of its menu
 * @property {string} [group] the start of its words, if many items share that
 * @property {Item[]} [among] if the reader has to click another actor first: one item for each
 *
 * @typedef {Act | "deliver" | "handle"} What a kind of event
 *
 * @typedef {object} BareEvent an event, with the world after it
 * @property {What} what
 * @property {Actor} me the actor that it happened to
 * @property {Envelope[]} sent
 * @property {number[]} resets the rules whose timers restart
 * @property {string} said
 * @property {World} before
 * @property {World} world
 * @property {number} [rule] the index of the rule that ran; negative if none did
 * @property {Value[]} [locals]
 * @property {Envelope} [envelope]
 * @property {Actor} [cut] the isolated actor that caused the loss of the message
 * @property {boolean} [lost]
 * @property {number} at the time, in milliseconds of the run
 * @property {Pending} [pending] what is still to come after it
 *
 * @typedef {BareEvent & import("./simulation/annotations.js").Annotations} Happening an event of a
 *   timeline, with what the page shows of it
 *
 * @typedef {object} Pending what is still to come in a run, besides the messages in flight
 * @property {Due[]} waits the actions that are waiting
 * @property {Record<string, number>} waited how often each has waited, by actor and rule
 * @property {Record<string, number>} latest where channels keep order: when the last message on
 *   each arrives
 * @property {boolean} isTold whether a story is being told
 *
 * @typedef {object} Due a scheduled event
 * @property {number} at
 * @property {What} what
 * @property {Actor} me
 * @property {any} about the rule whose timer ends, or the message that arrives
 * @property {number} sequence
 * @property {number} begun
 *
 * @typedef {{ actor: Actor, register: number }} Read a value that a claim has read. The register -1
 *   stands for whether the actor is up.
 *
 * @typedef {object} Verdict a claim that a run violates, or a goal that it reaches
 * @property {boolean} isBroken whether it is the former
 * @property {Expr} [claim] the condition, if it is about a state
 * @property {Actor[]} who the actors whose values decide it
 * @property {Read[]} [read] these values
 * @property {string} sign the one with which its words begin
 * @property {Happening} event
 * @property {number} at
 * @property {string} words
 * @property {Happening} [again] the event from which on everything repeats for ever
 *
 * @typedef {object} Ending the reason why a run has ended
 * @property {number} at
 * @property {string} words
 * @property {boolean} [isRound] whether the run returned to an earlier state
 *
 * @typedef {object} Moment the state of a run at one time
 * @property {Happening[]} past
 * @property {Set<Envelope>} flying the messages in flight, in the order of sending
 * @property {World} world
 *
 * @typedef {object} Linked a run as described by a link
 * @property {number} seed
 * @property {Click[]} clicks
 * @property {number} now
 * @property {boolean} [moves]
 * @property {boolean} [asksTooMuch] whether it contains clicks that the scene does not allow
 * @property {boolean} [isOther] whether the page plays something else, because the link was made
 *   for another version
 * @property {string} [check] what its last moment looked like when the link was made; see link.js
 * @property {string[]} without the labels of the lines that are struck out
 *
 * @typedef {{ seed: number, clicks: Click[], without: string[], isReplaced?: boolean,
 *   leadsToBeat?: number }} Branch an earlier run. `isReplaced`: another run has taken its place,
 *   not the story. `leadsToBeat`: the forward button has led from it to this beat of the story
 * @typedef {import("./playback/run.js").Run} Run
 * @typedef {import("./simulation/timeline.js").Timeline} Timeline
 * @typedef {import("./simulation/annotations.js").AnnotatedMoment} AnnotatedMoment
 *
 * @typedef {{ at: number, me: Actor, words: string }} Told a moment of the story
 *
 * @typedef {object} Frame the context in which an expression is evaluated. For a rule, there is no
 *   world; for a claim, no actor and no registers; for the initial value of a register, only an
 *   actor
 * @property {Scene} scene
 * @property {Actor} me
 * @property {Value[]} registers
 * @property {Value[]} locals
 * @property {World} world
 * @property {Set<Envelope>} flying the messages in flight, for a claim
 * @property {Read[]} [read] collects the values that decide a claim
 *
 * @typedef {Value[] & { isRecord?: boolean, role?: number }} List a list, a set, a record or a
 *   table
 * @typedef {number | string | boolean | null | Actor | any[]} Value
 */
export {};
