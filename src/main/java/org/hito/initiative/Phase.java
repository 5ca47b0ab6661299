package org.hito.initiative;

import java.util.Optional;

/** The four phases in which an initiative is created, in order. Each ends in a milestone that a council approves. */
public enum Phase {
    MOBILISATION,
    STRATEGY,
    STRUCTURING,
    IMPLEMENTATION;

    public Optional<Phase> previous() {
        return ordinal() == 0 ? Optional.empty() : Optional.of(values()[ordinal() - 1]);
    }

    public Optional<Phase> next() {
        return ordinal() == values().length - 1 ? Optional.empty() : Optional.of(values()[ordinal() + 1]);
    }

    /** I, II, III or IV. */
    public String numeral() {
        return new String[] {"I", "II", "III", "IV"}[ordinal()];
    }

    /** The number of the phase's milestone, 1 to 4, as people read it. */
    public int number() {
        return ordinal() + 1;
    }

    /** The milestone's code in stored data and in the API, M1 to M4. */
    public String milestone() {
        return "M" + number();
    }
}
