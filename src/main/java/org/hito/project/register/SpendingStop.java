package org.hito.project.register;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.UUID;
import org.springframework.data.relational.core.mapping.Table;

/**
 * A block on a project's money, because a condition of the council's approval was not met in time. It lasts until the
 * condition is met or waived.
 */
@Schema(name = "Stop")
@Table("project_stop")
public record SpendingStop(UUID condition, String text) {}
