package org.hito.council.session;

import java.util.List;
import java.util.UUID;
import org.hito.council.item.ItemKind;
import org.jspecify.annotations.Nullable;

/**
 * An agenda item of a session, with its status.
 *
 * @param number its fixed identifier, from 1; its position on the agenda is in its slot
 * @param onlyInSession it may be decided only in a session, never in writing
 * @param round the round voted at the session, or null if none was opened
 * @param present seats present when it was opened or attempted; 0 before
 * @param needed seats that its quorum required at that moment; 0 before
 * @param grounds why it was left out, or null
 * @param hands votes by show of hands, recorded by the secretary
 */
public record AgendaPoint(
        int number,
        UUID item,
        String title,
        ItemKind kind,
        @Nullable UUID initiative,
        boolean onlyInSession,
        AgendaStatus status,
        @Nullable UUID round,
        int present,
        int needed,
        @Nullable String grounds,
        List<ShownHand> hands,
        Slot slot) {

    /**
     * The position and planning of an agenda item.
     *
     * @param place from 1, in agenda order
     * @param heard it is for information only, without a vote
     * @param last it stays at the end when other items are added
     * @param presenter who presents it, or null
     * @param minutes its planned duration, or null
     */
    public record Slot(
            int place,
            boolean heard,
            boolean last,
            @Nullable String presenter,
            @Nullable Integer minutes) {}

    /** An agenda item with a vote, whose position equals its number. */
    public AgendaPoint(
            int number,
            UUID item,
            String title,
            ItemKind kind,
            @Nullable UUID initiative,
            boolean onlyInSession,
            AgendaStatus status,
            @Nullable UUID round,
            int present,
            int needed,
            @Nullable String grounds,
            List<ShownHand> hands) {
        this(
                number,
                item,
                title,
                kind,
                initiative,
                onlyInSession,
                status,
                round,
                present,
                needed,
                grounds,
                hands,
                new Slot(number, false, false, null, null));
    }

    public AgendaPoint {
        hands = List.copyOf(hands);
    }

    public int place() {
        return slot.place();
    }

    /** Whether it is for information only, without a vote. */
    public boolean heard() {
        return slot.heard();
    }

    /** Returns a copy at another position on the agenda. */
    public AgendaPoint at(int place, @Nullable String presenter, @Nullable Integer minutes) {
        return with(number, new Slot(place, slot.heard(), slot.last(), presenter, minutes));
    }

    /** Returns a copy whose number is its position, as items are counted once the session is over. */
    AgendaPoint renumbered() {
        return with(place(), slot);
    }

    private AgendaPoint with(int called, Slot taken) {
        return new AgendaPoint(
                called,
                item,
                title,
                kind,
                initiative,
                onlyInSession,
                status,
                round,
                present,
                needed,
                grounds,
                hands,
                taken);
    }

    public boolean open() {
        return status == AgendaStatus.OPEN;
    }
}
