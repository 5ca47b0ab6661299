package org.hito.project.register;

import java.util.UUID;
import org.springframework.data.relational.core.mapping.Table;

/** A lapsed condition of the council's approval. It freezes the project's money until it is met late or waived. */
@Table("project_stop")
public record Stop(UUID condition, String text) {}
