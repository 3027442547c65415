type: note
