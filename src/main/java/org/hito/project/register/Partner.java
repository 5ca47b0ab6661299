package org.hito.project.register;

import org.hito.organisation.register.ActorKind;
import org.springframework.data.relational.core.mapping.Table;

/** Who takes part in a project and does what in it. */
@Table("project_partner")
public record Partner(String name, ActorKind kind, String part) {}
