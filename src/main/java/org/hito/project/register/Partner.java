package org.hito.project.register;

import org.hito.organisation.register.ActorKind;
import org.springframework.data.relational.core.mapping.Table;

/** An organisation that takes part in a project, and its role there. */
@Table("project_partner")
public record Partner(String name, ActorKind kind, String part) {}
