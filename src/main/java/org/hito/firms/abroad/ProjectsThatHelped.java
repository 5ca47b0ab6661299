package org.hito.firms.abroad;

import java.util.List;
import java.util.UUID;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.project.register.ProjectFilter;
import org.hito.project.register.ProjectList;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

@Component
@Order(2)
class ProjectsThatHelped implements WhatHelped {

    private final ProjectList projects;

    ProjectsThatHelped(ProjectList projects) {
        this.projects = projects;
    }

    @Override
    public String kind() {
        return "PROJECT";
    }

    @Override
    public List<Thing> of(UUID initiative) {
        return PageOf.all(after -> projects.page(new ProjectFilter(initiative, null, null, null), after, PageLimit.MAX))
                .map(it -> new Thing(it.id(), it.name()))
                .toList();
    }
}
