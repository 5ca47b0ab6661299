package org.hito.firms.market;

import java.util.List;
import java.util.UUID;
import org.hito.firms.event.Encounters;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

@Component
@Order(3)
class EncountersThatHelped implements WhatHelped {

    private final Encounters encounters;

    EncountersThatHelped(Encounters encounters) {
        this.encounters = encounters;
    }

    @Override
    public String kind() {
        return "ENCOUNTER";
    }

    @Override
    public List<Thing> of(UUID initiative) {
        return encounters.of(initiative).stream()
                .map(it -> new Thing(it.id(), it.name()))
                .toList();
    }
}
