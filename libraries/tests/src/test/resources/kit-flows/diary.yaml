type: diary
