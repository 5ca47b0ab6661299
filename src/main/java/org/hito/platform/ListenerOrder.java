package org.hito.platform;

/**
 * The {@code @Order} of each event listener that must run before another. Lower values run first. Listeners without an order run
 * last, and must not depend on each other: {@code ReversedListenersTest} reverses them.
 */
public final class ListenerOrder {

    /** At startup, the outbox accepts events before any listener repairs data, so that new tasks are announced by mail. */
    public static final int OPEN_OUTBOX = 10;

    /** After a restore, personal data are erased again before another listener can copy or mail them. */
    public static final int REPEAT_ERASURES = 20;

    /** A taken port refuses the start, so the metrics port opens before Hito says that it is ready. */
    public static final int OPEN_METRICS_PORT = 30;

    /** Hito logs its URL before it repairs old data and writes the demonstration's mails, so that they do not delay it. */
    public static final int LOG_READY_URL = 40;

    /** A closed initiative's events end before its questions to firms are closed, so that the guests are still notified. */
    public static final int END_FIRM_EVENTS = 100;

    /**
     * A closed initiative's waiting matters leave the agenda before its open one ends. Otherwise the chair would get a task to open
     * the next of them.
     */
    public static final int CLEAR_AGENDAS = 110;

    /** To avoid deadlocks, a council session is locked before its votes and their tasks. */
    public static final int LOCK_SESSIONS = 200;

    /** A closed account leaves its teams before its other tasks are rerouted, so that its reviews never pass to the director. */
    public static final int LEAVE_TEAMS = 210;

    /** A corrected firm is admitted before its other enrolments are checked again, because that check counts its initiatives. */
    public static final int ADMIT_FIRMS = 300;

    private ListenerOrder() {}
}
