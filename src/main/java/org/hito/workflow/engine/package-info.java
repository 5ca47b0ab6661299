/**
 * The Camunda engine: its configuration, the deployment of {@code bpmn/} and {@code forms/}, and the few calls that other
 * modules need. Camunda types appear only in this module and in {@code process} packages.
 */
@NamedInterface("engine")
@ApiTag(ApiSubject.MODELS)
@NullMarked
package org.hito.workflow.engine;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
