/** Decides who may upload, read and withdraw the evidence files of an initiative. */
@NamedInterface("document")
@ApiTag(ApiSubject.DOCUMENTS)
@NullMarked
package org.hito.initiative.document;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
