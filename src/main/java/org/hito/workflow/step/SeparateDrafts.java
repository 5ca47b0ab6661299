package org.hito.workflow.step;

import java.util.List;

/**
 * A group of steps whose drafts must not reach other steps, because they may never be approved.
 *
 * @param partOf the name under which the drafts are stored
 * @param forms the forms that may offer their rows
 */
public record SeparateDrafts(String partOf, List<String> forms) {}
