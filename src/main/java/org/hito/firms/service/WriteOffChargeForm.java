package org.hito.firms.service;

record WriteOffChargeForm(String grounds) {}
