package org.hito.identity.erasure;

/** Published when a person's data are erased. Anything generated earlier and still cached may contain them. */
public record DataErased() {}
