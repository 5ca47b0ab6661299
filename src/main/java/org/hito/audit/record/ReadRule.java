package org.hito.audit.record;

/** Who may read a record and the content of its audit entries. Auditors may read everything. */
public enum ReadRule {
    /** Everybody who sees the initiative. The council sees no drafts in the history. */
    READERS,
    /** Like READERS, but other people's ballots are hidden until the matter is decided, and from recused members. */
    BALLOT,
    /** Like READERS, but hidden from members who are recused from the item. */
    UNLESS_RECUSED,
    /** Like TEAM if the firm has to pay for the delivery, and like READERS otherwise. */
    DELIVERY,
    /** The rule of the process in which the form was submitted. */
    FORM,
    /** The initiative's team. */
    TEAM,
    /** Nobody but auditors. This is the rule of everything that declares none. */
    AUDITORS
}
